# macOS includes libpcap without a pkg-config file.
find_path(SWIMSCOPE_PCAP_HEADERS pcap/pcap.h)
find_library(SWIMSCOPE_PCAP_LIBRARY pcap)
if(NOT SWIMSCOPE_PCAP_HEADERS OR NOT SWIMSCOPE_PCAP_LIBRARY)
  message(FATAL_ERROR "Cannot find libpcap (libpcap-dev in Debian)")
endif()

swimscope_add_layer(capture LINKS swimscope_events)
target_include_directories(swimscope_capture SYSTEM PRIVATE ${SWIMSCOPE_PCAP_HEADERS})
target_link_libraries(swimscope_capture PRIVATE ${SWIMSCOPE_PCAP_LIBRARY})
