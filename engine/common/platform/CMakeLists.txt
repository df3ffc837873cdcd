swimscope_add_layer(platform LINKS Threads::Threads)
