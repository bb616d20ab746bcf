import { describe, expect, it } from 'vitest';
import chapters from '#content/admin-guide.json' with { type: 'json' };
import { LANGUAGES } from '#i18n/language.ts';
import { upstreamLinks } from '#site/how-to/upstream-links.ts';
import { siteTexts } from '#site/lang.ts';
import { chapterFor, createForumWords } from '#site/search/external-search.ts';

describe('the chapter for a query', () => {
  it.each([
    ['nfs: server 192.0.2.5 not responding, still trying', chapters.storage],
    ['GPU passthrough to a VM', chapters.vm],
    ['Samba share in a container', chapters.container],
    ['backups of a VM are slow', chapters.backup],
    ['Mar 04 11:02:13 ceph pvestatd[812]: bond0 has no link', chapters.network],
    ['this disk contains a guest', chapters.vm],
    ['Sicherung der VM bricht ab', chapters.backup],
    ['Zertifikat erneuern', chapters.certificates],
    ['Netzwerkkartentreiber fehlt', chapters.network],
    ['no answer from backup.example.org', undefined],
    ['this header has too many bytes', undefined],
  ])('%s', (query, chapter) => {
    expect(chapterFor(query, Object.values(chapters))).toBe(chapter);
  });
});

describe('the words for the forum', () => {
  const text = `A storage is not online, or “/etc/pve/local/pve-ssl.pem” does not exist. The NFS server is not responding.
    Can’t connect to the host: no answer (code 1). e1000e hangs after the upgrade from 8 to 9. SMART error detected on
    one more line. mount.cifs -o, sshpass, ssh, curl, mysql. Export the password, or Passwort ist falsch. Token has not
    been received. Host key verification failed. Backup cluster node, root, admin, payroll, API key.`;
  const forumWords = createForumWords({
    pages: [{ title: '', terms: [], sections: [{ text }] }],
    synonyms: [],
    stopWords: [],
  });

  it.each([
    ['mount.cifs //nas.firma.example/daten -o username=berta,password=Winter77 error', 'mount.cifs o'],
    ['mount.cifs -o user=admin,pass=backup', 'mount.cifs o'],
    ['export PBS_PASSWORD="backup cluster node"', 'export'],
    ['export PHRASE="backup cluster node" failed', 'export failed'],
    ['the password is backup', 'the password'],
    ['Passwort: Cluster ist falsch', 'Passwort'],
    ['sshpass -p backup ssh', 'sshpass'],
    ['mysql -pbackup', 'mysql'],
    ['curl -u admin:backup', 'curl'],
    ['curl --token backup', 'curl'],
    ['error {"token": "backup"}', 'error'],
    ['API key backup', 'API key'],
    ['ssh Sonnenblume failed', 'ssh failed'],
    ['error backup-cluster-node Backup7 AQDx9kZl+ab/Qw==', 'error'],
    ['error 4711 1-2-3', 'error'],
    ['Token has not been received', 'Token has not been received'],
    ['Host key verification failed', 'Host key verification failed'],
  ])('leave out what may be a secret in %s', (query, words) => {
    expect(forumWords(query)).toBe(words);
  });

  it.each([
    ["TASK ERROR: storage 'payroll' is not online (500)", 'storage is not online'],
    ["'/etc/pve/nodes/north/pve-ssl.pem' does not exist!", 'pve-ssl.pem does not exist'],
    ['Mar 04 11:02:13 north kernel: nfs: server 192.0.2.5 not responding', 'nfs server not responding'],
    ["root@north:~# Can't connect to pbs.example.org or [2001:db8::1]:8007", "Can't connect to or"],
    ['e1000e hangs after the upgrade from 8.4 to 9', 'e1000e hangs after the upgrade from 8.4 to 9'],
    ['SMART error detected on host: payroll-1', 'SMART error detected on host'],
    ['no answer on pve01.example.lan or example.de: code 7', 'no answer on or code 7'],
    ['192.0.2.5', ''],
  ])('%s', (query, words) => {
    expect(forumWords(query)).toBe(words);
  });

  it('are only the beginning of a pasted log', () => {
    expect(forumWords('one more line\n'.repeat(10_000)).split(' ')).toHaveLength(12);
  });
});

describe.each(LANGUAGES)('the links (%s)', (lang) => {
  const text = (key) => siteTexts(lang)(`handOn.${key}`);

  it('say which words they send, and send no others', () => {
    const words = 'grün & <b> {title} #1';
    const [guide, forum] = upstreamLinks(text, chapters.zfs, words);
    expect(guide.href).toBe('https://pve.proxmox.com/pve-docs/chapter-sysadmin.html#chapter_zfs');
    expect(guide.label).toContain('ZFS on Linux');
    expect([...new URL(forum.href).searchParams]).toEqual([['keywords', words]]);
    expect(forum.label).toContain(words);
    expect(forum.label).toContain(new URL(forum.href).host);
  });

  it('lead to the contents and the search form without a chapter and words', () => {
    expect(upstreamLinks(text, undefined, '').map(({ href }) => href)).toEqual([
      'https://pve.proxmox.com/pve-docs/pve-admin-guide.html',
      'https://forum.proxmox.com/search/',
    ]);
  });
});
