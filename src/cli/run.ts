#!/usr/bin/env node
/** Entry point of the `quorate` command. */
import { main } from './main.ts';

// Exit quietly if the program reading the output closes the pipe early, as `head` does.
process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  if (error.code !== 'EPIPE') throw error;
  process.exit();
});
process.exitCode = await main(process.argv.slice(2));
