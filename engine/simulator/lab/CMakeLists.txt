swimscope_add_layer(lab LINKS swimscope_sim)
