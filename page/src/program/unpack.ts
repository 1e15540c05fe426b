/** Compiles the WebAssembly module, which is part of the page: gzip in base64. */
export async function unpack(): Promise<WebAssembly.Module> {
    if (!('WebAssembly' in globalThis)) {
        throw new Error(
            'This page needs WebAssembly, which is turned off in this browser. Allow it for this ' +
                'page (in Edge: turn off enhanced security for it), or use another browser.',
        );
    }
    const text = atob(document.getElementById('program')?.textContent ?? '');
    const bytes = new Uint8Array(text.length);
    for (let index = 0; index < text.length; index++) {
        bytes[index] = text.charCodeAt(index);
    }
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
    return WebAssembly.compile(await new Response(stream).arrayBuffer());
}
