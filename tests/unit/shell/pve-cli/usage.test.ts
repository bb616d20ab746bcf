import { describe, expect, it } from 'vitest';
import { openShell } from '../../support/shell.ts';

const LISTING = `USAGE: pvecm <COMMAND> [ARGS] [OPTIONS]

       pvecm qdevice remove${' '}
       pvecm qdevice setup <address> [OPTIONS]

       pvecm addnode <node> [OPTIONS]
       pvecm apiver${' '}
       pvecm create <clustername> [OPTIONS]
       pvecm delnode <node>

       pvecm add <hostname> [OPTIONS]
       pvecm expected <expected>
       pvecm keygen <filename>
       pvecm mtunnel [<extra-args>] [OPTIONS]
       pvecm nodes${' '}
       pvecm status${' '}
       pvecm updatecerts [OPTIONS]

       pvecm help [<extra-args>] [OPTIONS]
`;

describe('a declared tool', () => {
  const { run } = openShell('pair');

  it('lists its commands by group and class', () => {
    expect(run('PMX1', 'pvecm help')).toMatchObject({ stdout: LISTING, exitCode: 0 });
    expect(run('PMX1', 'pvecm')).toMatchObject({
      stderr: `ERROR: no command specified\n${LISTING}`,
      exitCode: 255,
    });
    expect(run('PMX1', 'pvecm foo').stderr).toBe(`ERROR: unknown command 'pvecm foo'\n${LISTING}`);
    expect(run('PMX1', 'pvecm --help').stderr).toBe(`ERROR: unknown command 'pvecm --help'\n${LISTING}`);
  });

  it("lists only a group's commands when its subcommand is missing", () => {
    expect(run('PMX1', 'pvecm qdevice').stderr).toBe(
      "ERROR: incomplete command 'pvecm qdevice'\nUSAGE: pvecm <COMMAND> [ARGS] [OPTIONS]\n\n" +
        '       pvecm qdevice remove \n       pvecm qdevice setup <address> [OPTIONS]\n',
    );
  });

  it('prints short and verbose help for one command', () => {
    expect(run('PMX1', 'pvecm help create').stdout).toBe('USAGE: pvecm create <clustername> [OPTIONS]\n');
    const full = run('PMX1', 'pvecm help create --verbose').stdout;
    expect(full).toContain('<clustername> <string>');
    expect(full).toContain('-link[n]   [address=]<IP> [,priority=<integer>]');
  });

  it('accepts options with one or two dashes, abbreviated, and with a space or an equals sign', () => {
    const wanted = run('PMX1', 'pvecm help create --verbose').stdout;
    for (const args of ['create -verbose', 'create -verb', '--verbose=1 create', '--verbose yes create']) {
      expect(run('PMX1', `pvecm help ${args}`).stdout).toBe(wanted);
    }
  });

  it('says what is wrong with an option', () => {
    const usage = 'pvecm create <clustername> [OPTIONS]\n';
    const errorOf = (args: string) => run('PMX1', `pvecm create a ${args}`).stderr;
    expect(errorOf('--votes')).toBe(
      `Option votes requires an argument\n400 unable to parse option\n${usage}`,
    );
    expect(errorOf('--link0 10.10.10.11,priority=999')).toContain('link0: invalid format - format error\n');
    expect(errorOf('--link8 10.10.10.11')).toContain('Unknown option: link8\n');
    expect(errorOf('--votes -1')).toContain('votes: value must have a minimum value of 1\n');
    for (const args of ['--force maybe', '--force=maybe']) {
      expect(run('PMX1', `pvecm updatecerts ${args}`).stderr).toBe(
        '400 unable to parse boolean option\npvecm updatecerts [OPTIONS]\n',
      );
    }
  });
});
