import { describe, expect, it } from 'vitest';
import { smallWorldShell } from './small-world.ts';

describe('a session', () => {
  it('shows the login banner and prompt of a real node', () => {
    const screen = smallWorldShell().screen('PMX1');
    expect(screen).toContain('Linux PMX1 7.0.14-14-pve');
    expect(screen).toContain('The programs included with the Debian GNU/Linux system are free software;');
    expect(screen.endsWith('root@PMX1:~# ')).toBe(true);
  });

  it('shows the directory in the prompt', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'cd /etc/network');
    expect(shell.session('PMX1').promptText).toBe('root@PMX1:/etc/network# ');
    expect(shell.type('PMX1', 'cd -').text).toBe('/root\n');
    expect(shell.session('PMX1').promptText).toBe('root@PMX1:~# ');
  });

  it('asks for the rest of an unfinished command', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'for i in a b; do');
    expect(shell.session('PMX1')).toMatchObject({ mode: 'prompt', promptText: '> ' });
    shell.type('PMX1', 'echo $i');
    expect(shell.type('PMX1', 'done').text).toBe('a\nb\n');
  });

  it('is busy while a command waits, and then runs the lines typed ahead', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'sleep 2; echo late');
    expect(shell.session('PMX1').mode).toBe('busy');
    shell.type('PMX1', 'echo next');
    expect(shell.watch('PMX1', 1999).text).toBe('');
    expect(shell.watch('PMX1', 1).text).toBe('late\nnext\n');
  });

  it('interrupts the running command on Ctrl-C with exit code 130', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'sleep 100; echo never');
    expect(shell.pressKey('PMX1', 'ctrl-c', 0).text).toBe('');
    expect(shell.session('PMX1').mode).toBe('prompt');
    expect(shell.type('PMX1', 'echo $?').text).toBe('130\n');
  });

  it('does not hang on an infinite loop', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'while true; do :; done');
    shell.advance(60_000);
    expect(shell.session('PMX1').mode).toBe('busy');
    shell.pressKey('PMX1', 'ctrl-c', 0);
    expect(shell.session('PMX1').mode).toBe('prompt');
  });

  it('runs the stages of a pipeline concurrently', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'for i in 1 2 3; do echo line $i; sleep 1; done | grep 2', 0);
    expect(shell.watch('PMX1', 999).text).toBe('');
    expect(shell.watch('PMX1', 2).text).toBe('line 2\n');
  });

  it('passes the answer to a password prompt without echoing it', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'read -s -p "Password: " p; echo; echo "got $p"');
    expect(shell.session('PMX1')).toMatchObject({ mode: 'secret', promptText: 'Password: ' });
    expect(shell.type('PMX1', 'hidden word').text).toContain('got hidden word');
    expect(shell.screen('PMX1').match(/hidden word/g)).toHaveLength(1);
  });

  it('ends the input of a program on Ctrl-D and the session at the prompt', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'cat > f');
    shell.type('PMX1', 'text');
    shell.pressKey('PMX1', 'ctrl-d', 0);
    expect(shell.type('PMX1', 'cat f').text).toBe('text\n');
    shell.pressKey('PMX1', 'ctrl-d', 0);
    expect(shell.session('PMX1').mode).toBe('closed');
    shell.open('PMX1');
    expect(shell.type('PMX1', 'history | head -1').text).toBe('    1  cat > f\n');
  });

  it('supports job control', () => {
    const shell = smallWorldShell();
    expect(shell.type('PMX1', 'sleep 5 &').text).toMatch(/^\[1\] \d+\n$/);
    expect(shell.type('PMX1', 'jobs').text).toBe('[1]+  Running                 sleep 5 &\n');
    shell.advance(5000);
    expect(shell.type('PMX1', '').text).toBe('[1]+  Done                    sleep 5\n');
    shell.type('PMX1', 'sleep 9');
    shell.pressKey('PMX1', 'ctrl-z', 0);
    expect(shell.type('PMX1', 'jobs').text).toBe('[1]+  Stopped                 sleep 9\n');
    shell.type('PMX1', 'kill %1');
    expect(shell.type('PMX1', 'jobs; sleep 7 & wait; echo waited').text).not.toContain('waited');
    expect(shell.watch('PMX1', 7000).text).toContain('waited\n');
  });

  it('stops a fork bomb, and reports only its own jobs', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'f() { f | f & }; f');
    expect(shell.type('PMX1', 'echo on').text).toMatch(/^on\n(\[1\].*\n)?$/);
    expect(shell.type('PMX1', 'jobs').text).toBe('');
  });

  it('suspends a job after fg on Ctrl-Z, but not the shell during wait', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'sleep 9');
    shell.pressKey('PMX1', 'ctrl-z', 0);
    shell.type('PMX1', 'fg; echo "fg gave $?"');
    expect(shell.pressKey('PMX1', 'ctrl-z', 0).text).toBe(
      '\n[1]+  Stopped                 sleep 9\nfg gave 148\n',
    );
    expect(shell.session('PMX1').mode).toBe('prompt');
    shell.type('PMX1', 'bg; wait');
    shell.pressKey('PMX1', 'ctrl-z', 0);
    expect(shell.session('PMX1').mode).toBe('busy');
    shell.advance(9000);
    expect(shell.session('PMX1').mode).toBe('prompt');
    expect(shell.simulation.world.shell.coroutines).toEqual([]);
  });

  it('closes on exit with the given code, but not on exit in a subshell', () => {
    const shell = smallWorldShell();
    expect(shell.type('PMX1', '(exit 3); echo $?').text).toBe('3\n');
    expect(shell.type('PMX1', 'exit 4').text).toBe('logout\n');
    expect(shell.session('PMX1')).toMatchObject({ mode: 'closed', lastExit: 4 });
  });

  it('expands history references with !', () => {
    const shell = smallWorldShell();
    shell.type('PMX1', 'echo one');
    expect(shell.type('PMX1', '!!').text).toBe('echo one\none\n');
    expect(shell.type('PMX1', '!nothing').text).toBe('-bash: !nothing: event not found\n');
  });
});
