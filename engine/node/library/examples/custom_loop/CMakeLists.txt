cmake_minimum_required(VERSION 4.4)
project(custom_loop LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
add_executable(custom_loop custom_loop.cpp)
target_link_libraries(custom_loop PRIVATE Swimscope::cluster)
