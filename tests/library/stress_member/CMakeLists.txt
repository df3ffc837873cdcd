cmake_minimum_required(VERSION 4.4)
project(stress_member LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
add_executable(stress_member stress_member.cpp)
target_link_libraries(stress_member PRIVATE Swimscope::cluster)
