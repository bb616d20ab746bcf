/** `ssh-copy-id`: installs a public key on another host. The QDevice setup begins with it. */

import { localText } from '#simulator/os/files/config-files.ts';
import { makeDirectories } from '#simulator/os/files/put-file.ts';
import { logRefusedKeys, type SshRoute } from '#simulator/pmxcfs/ssh-attempt.ts';
import { AUTHORIZED_KEYS, acceptsKey, offeredMethods, permitsRoot } from '#simulator/pmxcfs/ssh-trust.ts';
import { changeMode, writeFile } from '../../files.ts';
import { strerror } from '../../strerror.ts';
import type { Process, Resume, Wait } from '../../types.ts';
import { checkHostKey } from '../ssh/ssh-host-key.ts';
import { connectToService } from './remote.ts';

const ATTEMPTS = 3;
const LOGIN_MS = 300;
const NAME = '/bin/ssh-copy-id';

type Asking<T> = Generator<Wait, T, Resume>;

function* logInWithPassword(process: Process, target: string, route: SshRoute): Asking<boolean> {
  const { server } = route;
  const log = logRefusedKeys(process.ctx, route);
  const { world } = process.ctx;
  const methods = offeredMethods(world, server);
  for (let attempt = 1; attempt <= ATTEMPTS && methods.includes('password'); attempt++) {
    const password = yield* process.ask(`root@${target}'s password: `, true);
    yield { for: 'time', ms: LOGIN_MS };
    if (password === world.os[server]?.rootPassword && permitsRoot(world, process.host, server, 'password'))
      return true;
    log.wrongPassword();
    if (attempt < ATTEMPTS) process.err('Permission denied, please try again.\n');
  }
  log.giveUp();
  process.err(`root@${target}: Permission denied (${methods.join()}).\n`);
  return false;
}

/** Installs the key and returns the target host's name. Prints the reason and returns undefined on failure. */
export function* copyKey(
  process: Process,
  target: string,
  identity = '/root/.ssh/id_rsa',
): Asking<string | undefined> {
  const { ctx, host } = process;
  const printFailure = (text: string) => {
    process.err(`\n${text}\n`);
    return undefined;
  };
  const missing = [`${identity}.pub`, identity].find((path) => !localText(ctx.world, host, path));
  if (missing) return printFailure(`${NAME}: ERROR: failed to open ID file '${missing}': No such file`);
  process.err(`${NAME}: INFO: Source of key(s) to be installed: "${identity}.pub"\n`);
  const answer = connectToService(process, target, 'ssh');
  yield { for: 'time', ms: LOGIN_MS };
  if (!answer.ok)
    return printFailure(`${NAME}: ERROR: ssh: connect to host ${target} port 22: ${answer.failure}`);
  const server = answer.host;
  const destination = { user: 'root', name: target, port: 22, options: new Map([['loglevel', 'error']]) };
  if (!(yield* checkHostKey(process, destination, server)))
    return printFailure('Host key verification failed.');
  process.err(
    `${NAME}: INFO: attempting to log in with the new key(s), to filter out any that are already installed\n`,
  );
  if (acceptsKey(ctx.world, host, server, [identity])) {
    process.err(
      `\n${NAME}: WARNING: All keys were skipped because they already exist on the remote system.\n` +
        '\t\t(if you think this is a mistake, you may want to use -f option)\n\n',
    );
    return server;
  }
  process.err(
    `${NAME}: INFO: 1 key(s) remain to be installed -- if you are prompted now it is to install the new keys\n`,
  );
  const route = { client: host, server, address: answer.address };
  if (!acceptsKey(ctx.world, host, server) && !(yield* logInWithPassword(process, target, route)))
    return undefined;
  const there = { ctx, host: server, cwd: '/' };
  makeDirectories(ctx, server, '/root/.ssh');
  const written = writeFile(
    there,
    AUTHORIZED_KEYS,
    localText(ctx.world, host, `${identity}.pub`) ?? '',
    true,
  );
  if (!written.ok)
    return printFailure(`sh: 1: cannot create .ssh/authorized_keys: ${strerror(written.errno)}`);
  changeMode(there, AUTHORIZED_KEYS, 0o600);
  process.out(
    `\nNumber of key(s) added: 1\n\nNow try logging into the machine, with: "ssh -i ${identity} 'root@${target}'"\n` +
      'and check to make sure that only the key(s) you wanted were added.\n\n',
  );
  return server;
}
