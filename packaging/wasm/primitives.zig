//! Exports algorithms of Zig's standard library to adapters.cpp.

const std = @import("std");
const Aes128Gcm = std.crypto.aead.aes_gcm.Aes128Gcm;
const Aes256Gcm = std.crypto.aead.aes_gcm.Aes256Gcm;

// Simulated keys are public, so a constant-time AES would only slow the lessons down.
pub const std_options: std.Options = .{ .side_channels_mitigations = .none };

const Span = extern struct {
    data: ?[*]u8,
    size: usize,

    fn slice(span: Span) []u8 {
        const data = span.data orelse return &.{};
        return data[0..span.size];
    }
};

export fn zigEncrypt(key: *const Span, nonce: *const [12]u8, aad: *const Span, text: *const Span, tag: *[16]u8) void {
    inline for (.{ Aes128Gcm, Aes256Gcm }) |Gcm| {
        if (key.size == Gcm.key_length) {
            return Gcm.encrypt(text.slice(), tag, text.slice(), aad.slice(), nonce.*, key.slice()[0..Gcm.key_length].*);
        }
    }
    @trap();
}

export fn zigDecrypt(key: *const Span, nonce: *const [12]u8, aad: *const Span, text: *const Span, tag: *const [16]u8) bool {
    inline for (.{ Aes128Gcm, Aes256Gcm }) |Gcm| {
        if (key.size == Gcm.key_length) {
            Gcm.decrypt(text.slice(), text.slice(), tag.*, aad.slice(), nonce.*, key.slice()[0..Gcm.key_length].*) catch return false;
            return true;
        }
    }
    @trap();
}

export fn zigCrc32(bytes: *const Span) u32 {
    return std.hash.Crc32.hash(bytes.slice());
}

export fn zigEncodeBase64(bytes: *const Span, text: *const Span) void {
    _ = std.base64.standard.Encoder.encode(text.slice(), bytes.slice());
}

export fn zigDecodeBase64(text: *const Span, bytes: *const Span) void {
    std.base64.standard.Decoder.decode(bytes.slice(), text.slice()) catch @trap();
}
