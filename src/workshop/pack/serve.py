#!/usr/bin/env python3
"""Serves the book on a computer without Node.js: python3 serve.py [--port 4321] [--host ADDRESS]

Needs Python 3.7 or later, and no packages. Responds like serve.mjs, but has no class view.
"""
import argparse
import errno
import glob
import gzip
import http.server
import json
import os
import re
import socket
import subprocess
import sys
import threading
import threading
import urllib.parse

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "book")
PORTS_TRIED_MAX = 50
COMPRESSED_BYTES_MIN = 1000
CONTENT_TYPES = {
    ".css": "text/css; charset=utf-8",
    ".html": "text/html; charset=utf-8",
    ".ico": "image/x-icon",
    ".jpg": "image/jpeg",
    ".js": "text/javascript; charset=utf-8",
    ".json": "application/json; charset=utf-8",
    ".map": "application/json; charset=utf-8",
    ".mjs": "text/javascript; charset=utf-8",
    ".png": "image/png",
    ".svg": "image/svg+xml; charset=utf-8",
    ".ts": "text/plain; charset=utf-8",
    ".ttf": "font/ttf",
    ".txt": "text/plain; charset=utf-8",
    ".wasm": "application/wasm",
    ".webmanifest": "application/manifest+json",
    ".webp": "image/webp",
    ".woff2": "font/woff2",
    ".xml": "application/xml; charset=utf-8",
}
COMPRESSIBLE = re.compile(r"^(?:text|application/(?:json|manifest|wasm|xml)|image/(?:svg|x-icon)|font/ttf)")
# Matches loopback hosts. Cross-origin isolation needs one of these or HTTPS. Elsewhere, its headers cause warnings.
LOOPBACK_HOST = re.compile(r"^(?:localhost|[\w.-]+\.localhost|127(?:\.\d+){3}|\[::1\])(?::\d+)?$", re.I)


class GzipCache:
    """Caches gzipped files. Each is compressed only once, even if many clients request it at the same time."""

    def __init__(self):
        self._lock = threading.Lock()
        self._files = {}

    def get(self, file, version):
        with self._lock:
            entry = self._files.setdefault((file, version), [threading.Lock(), None])
        with entry[0]:
            if entry[1] is None:
                with open(file, "rb") as content:
                    entry[1] = gzip.compress(content.read(), 6)
            return entry[1]


gzip_cache = GzipCache()


class Book(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server_version = "one-pod"
    sys_version = ""
    disable_nagle_algorithm = True
    wbufsize = -1  # Buffer the output, so that headers and body are sent together.
    timeout = 60  # Close a connection after this many idle seconds.

    def do_GET(self):
        self.answer(with_body=True)

    def do_HEAD(self):
        self.answer(with_body=False)

    def __getattr__(self, name):
        if name.startswith("do_"):
            return self.refuse
        raise AttributeError(name)

    def refuse(self):
        # We don't read the request's body, so the connection can't be reused.
        self.answer_with(405, {"Allow": "GET, HEAD", "Connection": "close"}, b"", True)

    def answer(self, with_body):
        path, _, query = self.path.partition("?")
        status, file = find_file(path)
        if status == 308:
            # Collapse leading slashes, because "//name" would redirect to another host.
            location = re.sub(r"^/+", "/", urllib.parse.quote(file)) + ("?" + query if query else "")
            self.answer_with(308, {"Location": location}, b"", with_body)
            return
        if file is None:
            self.answer_with(404, {}, b"", with_body)
            return
        about = os.stat(file)
        version = "%x-%x" % (about.st_size, int(about.st_mtime))
        extension = os.path.splitext(file)[1]
        content_type = CONTENT_TYPES.get(extension, "application/octet-stream")
        hashed = file.startswith(tuple(os.path.join(ROOT, name, "") for name in ("_astro", "runtime")))
        headers = {
            "Content-Type": content_type,
            "Cache-Control": "public, max-age=31536000, immutable" if hashed else "no-cache",
            "X-Content-Type-Options": "nosniff",
        }
        if self.headers.get("X-Forwarded-Proto") == "https" or LOOPBACK_HOST.match(self.headers.get("Host", "")):
            headers["Cross-Origin-Opener-Policy"] = "same-origin"
            headers["Cross-Origin-Embedder-Policy"] = "require-corp"
        if status == 200:
            headers["ETag"] = '"%s"' % version
            if self.headers.get("If-None-Match") == headers["ETag"]:
                self.answer_with(304, headers, None, False)
                return
        if COMPRESSIBLE.match(content_type) and about.st_size >= COMPRESSED_BYTES_MIN:
            headers["Vary"] = "accept-encoding"
            if re.search(r"\bgzip\b(?!\s*;\s*q=0(?:\.0*)?\s*(?:,|$))", self.headers.get("Accept-Encoding", "")):
                headers["Content-Encoding"] = "gzip"
                self.answer_with(status, headers, gzip_cache.get(file, version), with_body)
                return
        with open(file, "rb") as content:
            self.answer_with(status, headers, content.read(), with_body)

    def answer_with(self, status, headers, body, with_body):
        self.send_response(status)
        for name, value in headers.items():
            self.send_header(name, value)
        if body is not None:
            self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        if with_body and body:
            self.wfile.write(body)

    def log_message(self, *_):
        pass  # Logging every request would scroll the server's address out of view.


def find_file(pathname):
    """Returns the HTTP status, and the file to serve or the path to redirect to. Mirrors site-files.ts."""
    missing = os.path.join(ROOT, "404.html")
    nothing = (404, missing if os.path.isfile(missing) else None)
    try:
        path = urllib.parse.unquote(pathname, errors="strict")
    except UnicodeDecodeError:
        return nothing
    if not path.startswith("/") or "\0" in path or "\\" in path:
        return nothing
    file = os.path.normpath(os.path.join(ROOT, "./" + path.lstrip("/")))
    if file != ROOT and not file.startswith(ROOT + os.sep):
        return nothing
    if os.path.isfile(file) and not path.endswith("/"):
        return 200, file
    index = os.path.join(file, "index.html")
    if os.path.isfile(index):
        return (200, index) if path.endswith("/") else (308, path + "/")
    return nothing


class Server(http.server.ThreadingHTTPServer):
    daemon_threads = True
    request_queue_size = 256
    # On Windows, SO_REUSEADDR would let two servers share a port.
    allow_reuse_address = os.name != "nt"

    def handle_error(self, request, client_address):
        if not isinstance(sys.exc_info()[1], OSError):  # Ignore clients that disconnect.
            super().handle_error(request, client_address)


def bind(host, port):
    """Creates a server on `host`. If localhost doesn't reach that address, also serves localhost in a thread."""
    Server.address_family = socket.AF_INET6 if ":" in host else socket.AF_INET
    server = Server((host, port), Book)
    address, port = server.server_address[:2]
    if address not in ("::", "0.0.0.0", "::1", "127.0.0.1"):
        try:
            threading.Thread(target=bind("127.0.0.1", port).serve_forever, daemon=True).start()
        except OSError:
            server.server_close()
            raise
    return server


def listen(host, port):
    """Creates a server on `port`, or on the next free port."""
    for tried in range(PORTS_TRIED_MAX + 1):
        try:
            return bind(host, port + tried if port else 0)
        except OSError as error:
            if isinstance(error, socket.gaierror) or error.errno in (errno.EADDRNOTAVAIL, errno.EAFNOSUPPORT):
                sys.exit("--host %s isn’t an address of this computer." % host)
            if tried == PORTS_TRIED_MAX:
                raise


def reach_of(address):
    """Returns (bound address or None for all, hosts for others). Mirrors lan-addresses.ts."""
    if address in ("::", "0.0.0.0"):
        return None, lan_addresses()
    only = "[%s]" % address if ":" in address else address
    return only, [] if address == "::1" or address.startswith("127.") else [only]


def lan_addresses():
    """Returns this computer's IPv4 addresses on the local network, starting with those of outgoing routes."""
    found = []
    for target in ("192.168.0.1", "10.0.0.1", "172.16.0.1", "8.8.8.8"):
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:  # Connecting sends nothing.
            try:
                probe.connect((target, 9))
                found.append(probe.getsockname()[0])
            except OSError:
                pass
    # Also list the interfaces, because the probes miss a hotspot that this laptop hosts itself.
    for command in (["ip", "-4", "addr"], ["ifconfig"]):
        try:
            listed = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, timeout=5).stdout
            found += re.findall(r"inet (?:addr:)?(\d+(?:\.\d+){3})", listed.decode(errors="replace"))
        except (OSError, subprocess.SubprocessError):
            pass
    try:
        found += socket.gethostbyname_ex(socket.gethostname())[2]
    except OSError:
        pass
    return [each for each in dict.fromkeys(found) if not each.startswith(("127.", "169.254.", "0."))]


# The numbers of (data bytes, error correction bytes) in QR codes of versions 1 to 5, at level L.
QR_BYTES = ((19, 7), (34, 10), (55, 15), (80, 20), (108, 26))


def qr_code(text):
    """Encodes text as a QR code (ISO/IEC 18004: byte mode, level L, mask 0).

    Returns rows of modules, with True for dark. Raises ValueError for more than 106 bytes.
    """
    data = text.encode("utf-8")
    fitting = [v for v, (room, _) in enumerate(QR_BYTES, 1) if len(data) + 2 <= room]
    if not fitting:
        raise ValueError("%d bytes are too many for this QR code" % len(data))
    version = fitting[0]
    room, correction_bytes = QR_BYTES[version - 1]
    bits = "0100" + format(len(data), "08b") + "".join(format(byte, "08b") for byte in data) + "0000"
    codewords = [int(bits[at : at + 8], 2) for at in range(0, len(bits), 8)]
    codewords += [(0xEC, 0x11)[at % 2] for at in range(room - len(codewords))]
    codewords += qr_error_correction(codewords, correction_bytes)

    size = 17 + 4 * version
    dark = [[False] * size for _ in range(size)]
    fixed = [[False] * size for _ in range(size)]

    def fix(x, y, is_dark):
        dark[y][x], fixed[y][x] = bool(is_dark), True

    for at in range(size):
        fix(6, at, at % 2 == 0)
        fix(at, 6, at % 2 == 0)
    for left, top in ((3, 3), (size - 4, 3), (3, size - 4)):
        for x in range(max(0, left - 4), min(size, left + 5)):
            for y in range(max(0, top - 4), min(size, top + 5)):
                fix(x, y, max(abs(x - left), abs(y - top)) not in (2, 4))
    if version > 1:
        for x in range(-2, 3):
            for y in range(-2, 3):
                fix(size - 7 + x, size - 7 + y, max(abs(x), abs(y)) != 1)
    form = 0b111011111000100  # The format bits for level L and mask 0.
    for at in range(15):
        bit = form >> at & 1
        if at < 8:
            fix(8, at + (at > 5), bit)
            fix(size - 1 - at, 8, bit)
        else:
            fix(14 - at + (at == 8), 8, bit)
            fix(8, size - 15 + at, bit)
    fix(8, size - 8, True)

    stream = iter("".join(format(each, "08b") for each in codewords))
    columns = [x for x in range(size - 1, 0, -2) if x > 6] + [5, 3, 1]
    for turn, right in enumerate(columns):
        for y in range(size) if turn % 2 else reversed(range(size)):
            for x in (right, right - 1):
                if not fixed[y][x]:
                    dark[y][x] = (next(stream, "0") == "1") != ((x + y) % 2 == 0)
    return dark


def qr_error_correction(codewords, count):
    """Computes `count` Reed-Solomon error correction bytes, over GF(256) with the polynomial 0x11D."""

    def times(a, b):
        product = 0
        while b:
            product ^= a * (b & 1)
            a = a << 1 ^ (a >> 7) * 0x11D
            b >>= 1
        return product

    divisor, root = [0] * (count - 1) + [1], 1
    for _ in range(count):
        divisor = [times(each, root) ^ after for each, after in zip(divisor, divisor[1:] + [0])]
        root = times(root, 2)
    rest = [0] * count
    for codeword in codewords:
        factor = codeword ^ rest[0]
        rest = [each ^ times(by, factor) for each, by in zip(rest[1:] + [0], divisor)]
    return rest


def drawn(rows):
    """Draws a QR code as text, with two rows per line. It's black on white in any terminal theme."""
    margin = 2
    blank = [[False] * (len(rows) + 2 * margin)] * margin
    rows = blank + [[False] * margin + row + [False] * margin for row in rows] + blank
    rows += [[False] * len(rows[0])] * (len(rows) % 2)
    letters = {(False, False): " ", (True, False): "▀", (False, True): "▄", (True, True): "█"}
    return "\n".join(
        "\033[30;107m" + "".join(letters[pair] for pair in zip(upper, lower)) + "\033[0m"
        for upper, lower in zip(rows[::2], rows[1::2])
    )


def greeting(port, only, addresses):
    lines = ["The book is running. Press Ctrl+C to stop it."]
    if only:
        lines += ["It listens on %s%s only, port %d." % (only, " and localhost" if addresses else "", port)]
    else:
        lines += ["It listens on every address of this computer, port %d. To choose one, use --host." % port]
    lines += ["", "  on this machine   http://localhost:%d/" % port]
    if only and not addresses:
        return "\n".join(lines + ["", "Other computers can’t open it. To let them, use --host 0.0.0.0."])
    if not addresses:
        return "\n".join(lines + ["", "This computer isn’t connected to a network. Connect it, and start this again."])
    urls = ["http://%s:%d/" % (address, port) for address in addresses]
    lines += ["  in this network   " + "\n                    ".join(urls), "", drawn(qr_code(urls[0]))]
    lines += ["", "If others can’t open it, check this computer’s firewall. Some guest networks also block it."]
    return "\n".join(lines)


OTHER_PORT_WARNING = """
Port {wanted} is in use, so this server uses port {port}.
Browsers save work separately for each address, so work from port {wanted} won’t show up here.
To get it back, stop the program that uses that port, and start this server again.
The page “Your work” can also move work from one address to another, as a file."""


def unpack_parts(folder):
    """Splits on-demand.js into one file for each lazily loaded part of the engine. Mirrors unpack-parts.ts."""
    try:
        with open(os.path.join(folder, "on-demand.js"), encoding="utf-8") as packed:
            parts = json.loads(packed.read().partition("=")[2])
        for name, text in parts.items():
            file = os.path.join(folder, name)
            with open(file + ".part", "wb") as part:
                part.write(text.encode())
            os.replace(file + ".part", file)
    except OSError:
        pass  # Without the separate files, pages load all parts at once.


def main():
    parser = argparse.ArgumentParser(description="Serves the book to a room.")
    parser.add_argument("--port", type=int, default=4321)
    parser.add_argument("--host", default="0.0.0.0", help="listen on localhost and this address only")
    parser.add_argument("--class", action="store_true", dest="offers_class", help="needs Node: node serve.mjs --class")
    options = parser.parse_args()
    if not options.host.strip():
        sys.exit("--host needs an address, such as 127.0.0.1.")
    if not os.path.isfile(os.path.join(ROOT, "index.html")):
        sys.exit("The book isn’t in this folder. Unpack the whole zip file, and start the server there.")
    if options.offers_class:
        print("The class view needs Node 26 or later: node serve.mjs --class. The book is served without it.\n")
    for folder in glob.glob(os.path.join(glob.escape(ROOT), "runtime", "*")):
        unpack_parts(folder)
    server = listen(re.sub(r"^\[(.+)\]$", r"\1", options.host), options.port)
    if hasattr(sys.stdout, "reconfigure"):
        sys.stdout.reconfigure(encoding="utf-8", errors="replace")
    address, port = server.server_address[:2]
    print(greeting(port, *reach_of(address)), flush=True)
    if options.port not in (0, port):
        print(OTHER_PORT_WARNING.format(wanted=options.port, port=port), flush=True)
    try:
        server.serve_forever()
    except KeyboardInterrupt:
        pass


if __name__ == "__main__":
    main()
