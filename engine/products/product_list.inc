// The products, in the order of detection. A product precedes the one on which it builds, and plain
// memberlist is last. Each entry X refers to getXProduct() in the product's folder.
// clang-format off
SWIMSCOPE_PRODUCT(Consul)
SWIMSCOPE_PRODUCT(Nomad)
SWIMSCOPE_PRODUCT(Serf)
SWIMSCOPE_PRODUCT(Alertmanager)
SWIMSCOPE_PRODUCT(Dskit)
SWIMSCOPE_PRODUCT(Plain)
