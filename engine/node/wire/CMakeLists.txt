swimscope_add_layer(wire LINKS swimscope_base OpenSSL::Crypto Snappy::snappy ZLIB::ZLIB)
