# SPDX-License-Identifier: Apache-2.0
# Unit tests of core/fencing.
duet_test(fencing_test LABEL unit
  SOURCES agent_test.cpp device_check_test.cpp device_test.cpp device_use_test.cpp fencer_test.cpp fencer_calls_test.cpp
          device_parameters_test.cpp level_run_test.cpp target_list_test.cpp trial_test.cpp unfencer_test.cpp
          off_time_test.cpp decision_test.cpp schedule_test.cpp host_hold_test.cpp silence_watch_test.cpp job_test.cpp
          power_restorer_test.cpp power_states_test.cpp window_wait_test.cpp schedule_pairs_test.cpp
          outlet_times_test.cpp
          turn_text_test.cpp
  DEPENDS fencing)
