# The invariant checks, the chaos test, the diagnosis study and the experiments from the papers
# (docs/internals/simulator.md). Nothing in this folder is installed.
find_package(CLI11 REQUIRED CONFIG)

add_library(swimscope_studies STATIC chaos_runner.cpp diagnosis_study.cpp incident.cpp
  episode_study.cpp incident_environment.cpp incident_oracle.cpp scenario.cpp state_tally.cpp
  checks/invariant_checker.cpp checks/invariant_listener.cpp checks/row_invariants.cpp
  checks/row_tracker.cpp checks/run_invariants.cpp papers/study.cpp papers/dissemination_model.cpp
  papers/study_dissemination.cpp papers/study_lifeguard.cpp
  papers/study_report.cpp papers/study_swim.cpp)
swimscope_use_one_unit(swimscope_studies studies)
target_link_libraries(swimscope_studies PUBLIC swimscope_lab swimscope_session known_products)

add_executable(swimscope-study main.cpp diagnosis_report.cpp)
target_link_libraries(swimscope-study PRIVATE swimscope_studies CLI11::CLI11)
swimscope_optimize_test_code(standard swimscope_studies swimscope-study)

add_executable(studies_test chaos_runner_test.cpp incident_test.cpp replay_test.cpp
  partition_series_test.cpp
  checks/invariant_checker_test.cpp checks/row_invariants_test.cpp checks/row_tracker_test.cpp
  checks/run_invariants_test.cpp papers/study_dissemination_test.cpp
  papers/study_lifeguard_test.cpp papers/study_report_test.cpp papers/study_swim_test.cpp
  papers/study_test.cpp papers/dissemination_model_test.cpp)
swimscope_use_one_unit(studies_test studies)
swimscope_use_pch(gtest studies_test)
target_link_libraries(studies_test PRIVATE swimscope_studies GTest::gtest_main)
set(experiments StudySwim.*:StudyLifeguard.*:StudyDissemination.*)
gtest_discover_tests(studies_test TEST_PREFIX "studies." TEST_FILTER -${experiments} DISCOVERY_TIMEOUT 60
  PROPERTIES LABELS unit TIMEOUT 900)
add_dependencies(unit_tests swimscope-study studies_test)

# Every demo must satisfy its assertions and the invariants.
file(GLOB demos CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/resources/demos/*.demo)
foreach(demo ${demos})
  get_filename_component(name ${demo} NAME_WE)
  add_test(NAME sim.demo.${name} COMMAND swimscope-study check ${demo})
  set_tests_properties(sim.demo.${name} PROPERTIES LABELS unit TIMEOUT 900)
endforeach()

set(program $<TARGET_FILE:swimscope-study>)
add_test(NAME studies.program COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/program_test.py ${program} StudyProgramTest)
# .ci/run runs the experiments from the papers after the default suite.
add_test(NAME studies.papers.results CONFIGURATIONS full COMMAND studies_test --gtest_filter=${experiments})
add_test(NAME studies.papers.program CONFIGURATIONS full COMMAND Python3::Interpreter -B
  ${CMAKE_CURRENT_SOURCE_DIR}/program_test.py ${program} PaperExperimentTest)
set_tests_properties(studies.papers.results studies.papers.program PROPERTIES LABELS papers TIMEOUT 900)
set(chaos sh ${CMAKE_CURRENT_SOURCE_DIR}/chaos_seeds.sh ${program})
add_test(NAME studies.chaos_fixed_seeds COMMAND ${chaos} fixed)
add_test(NAME studies.chaos_random_seeds CONFIGURATIONS full COMMAND ${chaos} random)
foreach(seeds fixed random)
  add_test(NAME studies.diagnosis_${seeds}_seeds CONFIGURATIONS full COMMAND Python3::Interpreter -B
    ${CMAKE_CURRENT_SOURCE_DIR}/diagnosis_seeds.py ${program} ${PROJECT_SOURCE_DIR} --${seeds})
endforeach()
add_test(NAME studies.ablation CONFIGURATIONS full COMMAND ${program} ablation --per-cause 5)
add_test(NAME studies.episodes CONFIGURATIONS full COMMAND ${program} episodes
  --seed 7001 --per-cause 4 --max-nodes 10)
# Each of these incidents once ended as several findings.
set(causes crash-loop isolated partial-partition)
set(cause_seeds 9103 9103 7004)
foreach(cause seed IN ZIP_LISTS causes cause_seeds)
  add_test(NAME studies.episodes.${cause} COMMAND swimscope-study episodes
    --cause ${cause} --seed ${seed} --per-cause 1 --max-nodes 10)
  set_tests_properties(studies.episodes.${cause} PROPERTIES LABELS unit TIMEOUT 900)
endforeach()
set_tests_properties(studies.program studies.chaos_fixed_seeds PROPERTIES LABELS unit TIMEOUT 1200)
set_tests_properties(studies.chaos_random_seeds PROPERTIES LABELS unit TIMEOUT 1200)
# These are not labeled "unit", because they would take an hour in a sanitizer build.
set_tests_properties(studies.diagnosis_fixed_seeds studies.diagnosis_random_seeds studies.ablation
  studies.episodes PROPERTIES LABELS study TIMEOUT 1200 COST 100)
