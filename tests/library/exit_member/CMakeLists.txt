cmake_minimum_required(VERSION 4.4)
project(exit_member LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
add_executable(exit_member exit_member.cpp)
target_link_libraries(exit_member PRIVATE Swimscope::cluster)
