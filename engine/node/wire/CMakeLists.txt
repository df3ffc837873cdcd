swimscope_add_layer(wire LINKS swimscope_msgpack OpenSSL::Crypto Snappy::snappy)
