cmake_minimum_required(VERSION 3.25)
project(message_channel LANGUAGES CXX)

find_package(Swimscope 0.4 REQUIRED)
find_package(Threads REQUIRED)
add_executable(message_channel message_channel.cpp)
target_link_libraries(message_channel PRIVATE Swimscope::cluster Threads::Threads)
