swimscope_add_layer(base)
