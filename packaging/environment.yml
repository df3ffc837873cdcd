# The dependencies from conda-forge. packaging/run and packaging/test use them if the system lacks
# its own and apt cannot install them. To create the environment yourself:
#   micromamba create -f packaging/environment.yml
name: swimscope
channels:
  - conda-forge
  - nodefaults
dependencies:
  # Tools
  - binutils
  - ccache
  - cmake >=4.4
  - gxx >=16
  - ninja
  - pkg-config
  - python >=3.15
  # Libraries
  - asio
  - c-ares
  - cli11
  - libboost-headers
  - libedit
  - libpcap
  - libprotobuf
  - libsqlite
  - nlohmann_json
  - openssl
  - qt6-main >=6.4
  - snappy
  - spdlog >=1.15  # Without a bound, the solver selects 1.10, which current compilers reject.
  - tomlplusplus
  - yaml
  - zlib
  - zstd
  # Tests
  - font-ttf-dejavu
  - font-ttf-noto-cjk
  - gmock
  - gtest
