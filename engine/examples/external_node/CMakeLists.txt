cmake_minimum_required(VERSION 3.25)
project(external_node LANGUAGES CXX)

find_package(Swimscope 0.2 REQUIRED)
add_executable(external_node external_node.cpp)
target_link_libraries(external_node PRIVATE Swimscope::cluster)
