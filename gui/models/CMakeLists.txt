swimscope_add_gui_layer(gui_models LINKS swimscope_session swimscope_filter)

find_package(Qt6Keychain QUIET)
if(Qt6Keychain_FOUND)
  target_link_libraries(swimscope_gui_models PUBLIC qt6keychain)
  target_compile_definitions(swimscope_gui_models PRIVATE SWIMSCOPE_HAS_KEYCHAIN)
else()
  message(STATUS "Building without QtKeychain: gossip keys are kept only in memory")
endif()
