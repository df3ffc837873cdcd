swimscope_add_layer(wire LINKS swimscope_base OpenSSL::Crypto ZLIB::ZLIB)
target_compile_definitions(swimscope_wire PRIVATE MSGPACK_NO_BOOST)
