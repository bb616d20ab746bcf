/**
 * The globals that the layers below the widgets may use besides the language's own. In their type check, this file
 * replaces Node's types, which also declare `localStorage`, `fetch` and timers, and which a library asks for by name.
 */
declare function atob(base64: string): string;
declare function btoa(bytes: string): string;
declare function structuredClone<Value>(value: Value): Value;

declare class TextEncoder {
  encode(text: string): Uint8Array<ArrayBuffer>;
}

declare class TextDecoder {
  constructor(encoding?: string, options?: { fatal?: boolean; ignoreBOM?: boolean });
  decode(bytes: Uint8Array, options?: { stream?: boolean }): string;
}
