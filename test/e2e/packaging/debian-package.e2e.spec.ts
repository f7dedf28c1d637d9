// @tier full
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ROOT } from '#scripts/processes.mjs';
import { DebianMachine, describeWithDebian } from './debian-machine.js';

jest.setTimeout(600_000);

const RUNBOOK = readFileSync(join(ROOT, 'deploy/runbook.md'), 'utf8');
/** The runbook's two commands. The machine has no sudo, and its shell is root's. */
const [INSTALL = '', SET_UP = ''] = /```sh\nsudo (.*)\nsudo (.*)\n```/.exec(RUNBOOK)!.slice(1);
const AS_NODE = 'runuser -u wardkeep -- env WARDKEEP_DIR=/var/lib/wardkeep';
const CURL = 'curl --silent --show-error';
const LIVE = '{"status":"live"}';

/** Nothing answers for closed.example, as if a firewall were in the way: Caddy's sites listen on 127.0.0.1 only. */
const PREPARE = `
echo 127.0.0.1 localhost {,admin.}{guardian,mistyped,moved,blog}.example half.example > /etc/hosts
echo 127.0.0.2 {,admin.}closed.example >> /etc/hosts
echo 'APT::Get::Assume-Yes "true";' > /etc/apt/apt.conf.d/yes
echo force-unsafe-io > /etc/dpkg/dpkg.cfg.d/fast`;

/** Debian's Caddyfile with the test's certificate authority, and a site of the operator's own. */
const caddyWith = (site: string): string => `
cat - /etc/caddy/Caddyfile > Caddyfile << END
{
  acme_ca https://127.0.0.1:14000/dir
  acme_ca_root /srv/pebble/api.pem
  default_bind 127.0.0.1
}
${site}
END
cp Caddyfile /etc/caddy/Caddyfile
systemctl restart caddy`;

describeWithDebian('the Debian package', () => {
  let folder = '';
  let machine: DebianMachine;

  beforeAll(async () => {
    folder = mkdtempSync(join(tmpdir(), 'wardkeep-deb-'));
    await promisify(execFile)(process.execPath, [join(ROOT, 'scripts/pack.mjs'), '--no-build', folder]);
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  /** The tests of one block share a machine, in their order. */
  function onFreshMachine(): void {
    beforeAll(async () => {
      machine = new DebianMachine();
      await machine.boot();
      copyFileSync(join(folder, 'wardkeep.deb'), machine.path('/root/wardkeep.deb'));
      await run(PREPARE);
      await run(readFileSync(join(ROOT, 'test/e2e/packaging/start-pebble.sh'), 'utf8'));
    });
    afterAll(() => machine.close());
  }

  const run = (script: string) => machine.run(script);
  const has = (path: string): boolean => existsSync(machine.path(path));
  const get = (url: string) => run(`${CURL} --fail ${url}`);
  /** For a service that systemd has just started. */
  const getOnceUp = (url: string) => get(`--retry 120 --retry-delay 1 --retry-all-errors ${url}`);
  const nodePid = () => run('systemctl show --value --property MainPID wardkeep-guardian');
  const settings = () =>
    run(`find /etc /var/lib -type f -regex '/etc/\\(caddy\\|wardkeep\\)/.*\\|.*/node.json' | sort | xargs sha256sum`);
  const send = async (method: string, target: string, body: object) =>
    JSON.parse(await run(`${CURL} -X ${method} --json '${JSON.stringify(body)}' ${target}`));
  const postAsBrowser = (path: string, body: object) =>
    send(
      'POST',
      `-H 'wardkeep-csrf: 1' -H 'Origin: https://admin.guardian.example' https://admin.guardian.example/admin/v1/${path}`,
      body,
    );
  const CONSOLE = '--unix-socket /var/lib/wardkeep/node.sock http://localhost/admin/v1';
  const identity = () => run(`${AS_NODE} wardkeep guardian card`);

  async function expectRefusal(command: string, message: string): Promise<void> {
    const before = [await settings(), await nodePid()];
    await expect(run(command)).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining(message) });
    expect([await settings(), await nodePid()]).toEqual(before);
  }

  async function expectWorkingCode(output: string): Promise<void> {
    expect(output).toMatch(/Open: +https:\/\/admin\.guardian\.example\n/);
    const code = /Setup code: +(\S+)/.exec(output)![1]!;
    const answer = await postAsBrowser('setup/passkey/options', { code, name: 'ada' });
    expect(answer).toMatchObject({ options: { rp: { id: 'admin.guardian.example' } } });
    expect(await run('journalctl --unit wardkeep-guardian --unit caddy')).not.toContain(code);
  }

  describe('on a Debian 12 without Node.js', () => {
    let card = '';
    onFreshMachine();

    it('installs with Caddy, names the next command and starts no node yet', async () => {
      expect(await run(INSTALL)).toContain(SET_UP);
      expect(await run('wardkeep --version')).toContain(await run("dpkg-query -W -f '${Version}' wardkeep"));
      expect(await run('stat --format "%U %a" /var/lib/wardkeep /usr/lib/wardkeep')).toBe('wardkeep 700\nroot 755');
      expect(await run('dpkg --verify wardkeep; systemd-analyze verify wardkeep-guardian.service 2>&1')).toBe('');
      expect([await nodePid(), has('/usr/bin/node')]).toEqual(['0', false]);
      await run(caddyWith('blog.example {\n respond / "my blog"\n reverse_proxy /endless 127.0.0.1:9000\n}'));
      expect(await getOnceUp('https://blog.example')).toBe('my blog');
    });

    it('lists its runtime and every installed package in its SBOM', async () => {
      const { components } = JSON.parse(await run('cat /usr/lib/wardkeep/sbom.cdx.json'));
      const [digest] = (await run('sha256sum /usr/lib/wardkeep/runtime/node')).split(' ');
      const hashes = [{ alg: 'SHA-256', content: digest }];
      expect(components).toContainEqual(expect.objectContaining({ name: 'node', hashes }));
      const manifests = (await run('dpkg --listfiles wardkeep')).match(
        /.*node_modules\/(@[\w-]+\/)?[\w.-]+\/package\.json/g,
      )!;
      expect(manifests.length).toBeGreaterThan(20);
      for (const path of manifests) {
        const { name, version } = JSON.parse(readFileSync(machine.path(path), 'utf8'));
        expect(components).toContainEqual(expect.objectContaining({ name, version }));
      }
    });

    it.each([
      ['wardkeep-setup guardian.example:8443', 'DOMAIN_INVALID'],
      ['wardkeep-setup half.example', 'DOMAIN_NOT_FOUND: admin.half.example'],
      ['wardkeep-setup blog.example', 'DOMAIN_IN_USE'],
      [`runuser -u nobody -- ${SET_UP}`, 'ROOT_REQUIRED'],
    ])('answers "%s" with %s, and changes nothing', expectRefusal);

    it.each([
      ['with a mistake', 'blog.example {\n respnd hello\n}'],
      ['of one site without braces', 'blog.example\nrespond hello'],
    ])('leaves a Caddyfile %s as it is', async (_, text) => {
      await run(`printf '${text}' > /etc/caddy/Caddyfile`);
      await expectRefusal(SET_UP, 'CADDYFILE_INVALID');
      await run('cp Caddyfile /etc/caddy/Caddyfile');
    });

    it('undoes its changes when the node cannot start', async () => {
      await run('mkdir -p /etc/wardkeep; echo DATABASE_URL=nonsense > /etc/wardkeep/guardian.env');
      await expectRefusal(SET_UP, 'NODE_FAILED');
      expect(await get('http://127.0.0.1:2019/config/')).not.toContain('guardian.example');
      await run('rm /etc/wardkeep/guardian.env');
    });

    it('reports no success while the certificate authority cannot reach the name', async () => {
      await expect(run('wardkeep-setup closed.example')).rejects.toMatchObject({
        code: 1,
        stdout: expect.not.stringContaining('Setup code'),
        stderr: expect.stringContaining('HTTPS_PENDING: https://closed.example does not work yet (no certificate)'),
      });
    });

    it('takes a corrected name, and serves its page and the admin app with certificates from the authority', async () => {
      await expectWorkingCode(await run(`umask 077; ${SET_UP}`));
      for (const [name, app] of [
        ['guardian.example', 'portal/guardian-page'],
        ['admin.guardian.example', 'admin'],
      ]) {
        const [script] = /assets\/[^"]+\.js/.exec(readFileSync(join(ROOT, `apps/${app}/dist/index.html`), 'utf8'))!;
        expect(await get(`https://${name}`)).toContain(script);
        expect(await get(`--write-out '%{redirect_url}' http://${name}`)).toBe(`https://${name}/`);
      }
      expect(await run('cat /var/lib/wardkeep/node.json /etc/caddy/wardkeep/*')).not.toContain('closed.example');
      expect(await get('https://blog.example')).toBe('my blog');
    });

    it('accepts no password from the internet', async () => {
      const answer = await postAsBrowser('login', { name: 'ada', password: 'nine herons over the old mill' });
      expect(answer).toMatchObject({ code: 'PASSKEY_REQUIRED' });
    });

    it('runs the node as its user, on its own runtime, on loopback, with a folder for share files', async () => {
      const pid = await nodePid();
      expect(await run(`ps -o user= ${pid}; readlink /proc/${pid}/exe`)).toBe(
        'wardkeep\n/usr/lib/wardkeep/runtime/node',
      );
      expect(await run(`cat /proc/${pid}/maps`)).toContain('sodium-native.node');
      const listeners = await run(`ss -Hltnp | awk '/pid=${pid},/ { print $4 }' | sort`);
      expect(listeners).toBe('127.0.0.1:8420\n127.0.0.1:8421\n127.0.0.1:8422');
      const backUp = 'wardkeep guardian backup --out /var/backups/wardkeep/first.wkshare --unencrypted';
      // With the service's view of the file system, which is mostly read-only.
      await run(`nsenter --target ${pid} --mount ${AS_NODE} ${backUp}`);
      expect(has('/var/backups/wardkeep/first.wkshare')).toBe(true);
    });

    it('keeps the name from founding on, and prints a new code without a restart', async () => {
      await send('PUT', `${CONSOLE}/node`, {
        name: 'Notary Ada',
        contact: 'Mill Lane',
        urls: ['https://guardian.example'],
      });
      card = await identity();
      for (const step of ['found', null]) {
        await get(`-X PUT --json '${JSON.stringify({ step })}' ${CONSOLE}/first-run`);
        await expectRefusal('wardkeep-setup mistyped.example', 'NODE_DIFFERS');
      }
      const before = [await settings(), await nodePid()];
      await expectWorkingCode(await run(SET_UP));
      expect([await settings(), await nodePid()]).toEqual(before);
    });

    it('keeps its address if the new name of a move gets no certificate', async () => {
      await expectRefusal('wardkeep-setup --move closed.example', 'The node keeps its old address');
      expect(await identity()).toBe(card);
    });

    it('moves by the command that its refusal names, and keeps serving the old name', async () => {
      const [, command] = /run: sudo (.*)/.exec(await run('! wardkeep-setup moved.example 2>&1'))!;
      expect(await run(command!)).toMatch(/Open: +https:\/\/admin\.moved\.example\n/);
      expect(JSON.parse(await get(`${CONSOLE}/card`)).urls).toEqual(['https://moved.example']);
      await run('wardkeep-setup moved.example');
      for (const name of ['moved', 'guardian']) expect(await get(`https://${name}.example/health/live`)).toBe(LIVE);
      await run('wardkeep-setup --move guardian.example');
      expect(JSON.parse(await get(`${CONSOLE}/card`)).urls).toEqual(['https://guardian.example']);
      card = await identity();
    });

    it('prints a code while Caddy has an endless request, as from an open admin app', async () => {
      await run(`
        systemd-run --unit endless --socket-property ListenStream=127.0.0.1:9000 sleep infinity
        systemd-run curl --cacert /srv/pebble/root.pem https://blog.example/endless
        until systemctl is-active endless.service; do sleep 0.1; done`);
      await expectWorkingCode(await run(SET_UP));
    });

    it('comes back after a reboot', async () => {
      await machine.powerOff();
      await machine.boot();
      expect(await getOnceUp('https://guardian.example/health/live')).toBe(LIVE);
      expect(await identity()).toBe(card);
    });

    it('runs the same guardian from the new files after an upgrade', async () => {
      const [before, pid] = [await settings(), await nodePid()];
      await run(`
        dpkg-deb --raw-extract wardkeep.deb next
        sed -i 's/^Version: .*/&+1/' next/DEBIAN/control
        sed -i 's/<head>/&<!-- next -->/' next/usr/lib/wardkeep/apps/portal/guardian-page/dist/index.html
        dpkg-deb -Znone --build next next.deb
        dpkg --install next.deb`);
      expect(await getOnceUp('https://guardian.example')).toContain('<!-- next -->');
      expect(await nodePid()).not.toBe(pid);
      expect([await settings(), await identity()]).toEqual([before, card]);
    });

    it('starts the installed release again when an upgrade is cut short', async () => {
      const pid = await nodePid();
      await expect(run('head --bytes 20M next.deb > cut.deb; dpkg --install cut.deb')).rejects.toMatchObject({
        code: 1,
      });
      expect(await getOnceUp('https://guardian.example/health/live')).toBe(LIVE);
      expect(await nodePid()).not.toBe(pid);
    });

    it('leaves a disabled node off after an upgrade', async () => {
      await run('systemctl disable --now wardkeep-guardian; dpkg --install next.deb');
      expect(await nodePid()).toBe('0');
      await run('systemctl enable --now wardkeep-guardian');
    });

    it('stops the node at removal, and resumes when it is installed again', async () => {
      expect(await run('dpkg --remove wardkeep')).toContain('remain in /var/lib/wardkeep');
      expect([await nodePid(), has('/usr/lib/wardkeep')]).toEqual(['0', false]);
      await run('dpkg --install next.deb');
      expect(await getOnceUp('https://guardian.example/health/live')).toBe(LIVE);
      expect(await identity()).toBe(card);
    });

    it("restores the Caddyfile at a purge, and keeps the guardian's data", async () => {
      await run('dpkg --purge wardkeep');
      expect(await run('cat /etc/caddy/Caddyfile')).toBe(await run('cat Caddyfile'));
      expect(await run('find /etc -ipath "*wardkeep*" ! -type d')).toBe('');
      expect(await get('https://blog.example')).toBe('my blog');
      expect(has('/var/backups/wardkeep/first.wkshare')).toBe(true);
      await run(`dpkg --install next.deb; ${SET_UP}`);
      expect(await identity()).toBe(card);
    });
  });

  describe('on a machine with nginx and a node from the archive', () => {
    let card = '';
    let move = '';
    onFreshMachine();

    // The runbook's steps, with the package's files in place of Node.js and npm, which this machine lacks.
    beforeAll(async () => {
      const steps = [...RUNBOOK.matchAll(/<!-- walked as (\w+) -->\s*```sh\n(.*?)```/gs)].map(([, , step]) => step!);
      await run(`
        apt-get install nginx procps rclone libatomic1
        npm() {
          dpkg-deb --extract wardkeep.deb files
          mkdir -p /opt/wardkeep/{bin,lib/node_modules}
          mv files/usr/lib/wardkeep/runtime/node /usr/local/bin/
          mv files/usr/lib/wardkeep /opt/wardkeep/lib/node_modules/
          for program in /opt/wardkeep/lib/node_modules/wardkeep/scripts/bin/wardkeep*; do
            sed -i '1c#!/usr/bin/env node' $program
            ln -s $program /opt/wardkeep/bin/$(basename $program .mjs)
          done
        }
        ${steps[0]}
        cd /
        runuser -u wardkeep -- bash -ec '${steps[1]}'
        ${steps[2]}`);
      await getOnceUp('http://127.0.0.1:8420/health/live');
      card = await identity();
    });

    it('refuses to install, leaves the node running and says how to move it', async () => {
      const before = [await settings(), await nodePid()];
      const output = await run(`! ${INSTALL} 2>&1`);
      expect(output).toContain('installed from the archive');
      await run('dpkg --purge wardkeep');
      expect([await settings(), await nodePid()]).toEqual(before);
      expect(await run('systemctl is-enabled wardkeep-guardian')).toBe('enabled');
      move = /as root:\s+(.*?)\s+Then install/s.exec(output)![1]!.replaceAll(/\s*\n\s*/g, '\n');
      expect(RUNBOOK).toContain(move);
    });

    it('takes over the node after those commands, and installs no second web server', async () => {
      const before = await settings();
      await run(`${move}\n${INSTALL}`);
      expect(await getOnceUp('http://127.0.0.1:8420/health/live')).toBe(LIVE);
      expect(await run(`readlink /proc/${await nodePid()}/exe`)).toBe('/usr/lib/wardkeep/runtime/node');
      expect([await settings(), await identity()]).toEqual([before, card]);
      await expectRefusal(SET_UP, 'CADDY_MISSING');
    });

    it('changes nothing while nginx holds port 80', async () => {
      const site = 'guardian.example {\n header X-Own yes\n reverse_proxy 127.0.0.1:8420\n}';
      await run(`systemctl stop nginx; apt-get install caddy\n${caddyWith(site)}`);
      await getOnceUp('https://guardian.example/health/live');
      await run('systemctl stop caddy; systemctl start nginx');
      await expectRefusal(SET_UP, 'CADDY_FAILED');
      await run('systemctl disable --now nginx');
    });

    it('changes nothing if node.json is damaged', async () => {
      await run('cp /var/lib/wardkeep/node.json .; echo , >> /var/lib/wardkeep/node.json');
      await expectRefusal(SET_UP, 'CONFIG_INVALID');
      await run('cp node.json /var/lib/wardkeep/');
    });

    it("adds the admin app, and keeps the operator's own site for the portal", async () => {
      await expectWorkingCode(await run(SET_UP));
      expect(await get('--include https://guardian.example/health/live')).toContain('x-own: yes');
      expect(JSON.parse(await run('cat /var/lib/wardkeep/node.json'))).toEqual({
        ...JSON.parse(await run('cat node.json')),
        internetAdmin: { host: '127.0.0.1', port: 8422, url: 'https://admin.guardian.example' },
      });
      expect(await run('stat --format "%U %a" /var/lib/wardkeep/node.json')).toBe('wardkeep 600');
      expect(await identity()).toBe(card);
    });
  });
});
