swimscope_add_layer(base LINKS swimscope_platform OpenSSL::Crypto ZLIB::ZLIB)
