cmake_minimum_required(VERSION 3.25)
project(channel LANGUAGES CXX)

find_package(Swimscope 0.7 REQUIRED)
find_package(Threads REQUIRED)
add_executable(channel channel.cpp)
target_link_libraries(channel PRIVATE Swimscope::cluster Threads::Threads)
