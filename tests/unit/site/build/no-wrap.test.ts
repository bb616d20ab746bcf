import { markdownToHtml } from 'satteri';
import { describe, expect, it } from 'vitest';
import { noWrapPlugin, withNoBreakSpaces } from '#site/build/no-wrap.ts';

const html = async (text: string) => (await markdownToHtml(text, { hastPlugins: [noWrapPlugin] })).html;

describe('the no-wrap plugin', () => {
  it('keeps a short word of inline code on one line', async () => {
    expect(await html('with `--online` and')).toContain('<code class="unbroken">--online</code>');
  });

  it.each(['qm start 100', '/etc/pve/nodes/PMX1/qemu-server/100.conf'])('lets %s wrap', async (code) => {
    expect(await html(`with \`${code}\` and`)).toContain(`<code>${code}</code>`);
  });

  it('keeps an option on one line, but lets its command wrap', async () => {
    expect(await html('with `qm set 9001 --delete scsi2` and')).toContain(
      '<code>qm set 9001 <span class="unbroken">--delete</span> scsi2</code>',
    );
  });

  it('leaves a block of code as it is', async () => {
    expect(await html('```sh\nnpm run package -- --scorm\n```')).toContain('>npm run package -- --scorm\n<');
  });

  it('joins a product to its version, and a lesson to its number, with a no-break space', async () => {
    expect(await html('Seit Proxmox VE 9 und **OpenZFS 2.3** gilt Lektion 2.4.')).toContain(
      'Proxmox VE\u00a09 und <strong>OpenZFS\u00a02.3</strong> gilt Lektion\u00a02.4.',
    );
    expect(withNoBreakSpaces('drei Nodes und 3 Kopien')).toBe('drei Nodes und 3 Kopien');
  });
});
