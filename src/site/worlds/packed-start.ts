import { buildResult } from '#course/base/build-results.ts';
import { packWorld } from '#course/start/packed-world.ts';
import type { Start } from '#course/start/start.ts';
import type { ShellWorld } from '#shell/types.ts';

/** Returns the World of a Start as JSON that is safe inside a `<script>` element. */
export function packedStart(start: Start, world: Readonly<ShellWorld>): string {
  return buildResult(['packed-start', start], () => packWorld(world).replaceAll('<', '\\u003c'));
}
