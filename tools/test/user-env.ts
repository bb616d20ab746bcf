import { delimiter } from 'node:path';

/** The environment of a user outside this checkout: the system's Node, and no trace of the running npm script. */
export const USER_ENV: NodeJS.ProcessEnv = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_(command|config_local_prefix|package|lifecycle)|NODE_COMPILE_CACHE)/.test(name),
    ),
  ),
  PATH: process.env.PATH?.split(delimiter)
    .filter((folder) => !folder.includes('node_modules'))
    .join(delimiter),
};
