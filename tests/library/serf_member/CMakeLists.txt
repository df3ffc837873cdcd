cmake_minimum_required(VERSION 4.4)
project(serf_member LANGUAGES CXX)

find_package(Swimscope 0.8 REQUIRED)
add_executable(serf_member serf_member.cpp)
target_link_libraries(serf_member PRIVATE Swimscope::cluster)
