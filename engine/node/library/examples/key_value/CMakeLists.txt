cmake_minimum_required(VERSION 4.4)
project(key_value LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
find_package(Threads REQUIRED)
add_executable(key_value key_value.cpp)
target_link_libraries(key_value PRIVATE Swimscope::cluster Threads::Threads)
