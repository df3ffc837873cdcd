# The bridge includes most headers of the models, so both layers are compiled as one unit. The lint
# keeps them separate layers.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS
  ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
target_sources(swimscope_gui_models PRIVATE ${sources})
