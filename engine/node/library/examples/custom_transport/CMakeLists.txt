cmake_minimum_required(VERSION 4.4)
project(custom_transport LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
add_executable(custom_transport custom_transport.cpp)
target_link_libraries(custom_transport PRIVATE Swimscope::node)
