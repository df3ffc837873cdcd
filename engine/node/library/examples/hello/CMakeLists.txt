cmake_minimum_required(VERSION 4.4)
project(hello LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
add_executable(hello hello.cpp)
target_link_libraries(hello PRIVATE Swimscope::cluster)
