swimscope_add_layer(io LINKS swimscope_base)
