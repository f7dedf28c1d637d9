// `node page.mjs HOST PORT` serves the page that Umbrel opens. Umbrel's apps share one host name, often over plain HTTP,
// so the page has no form, script or cookie. It only leads to the admin app's own HTTPS address.
import { createServer } from 'node:http';
import { findAddresses } from './addresses.mjs';

const link = (page, text) => `<a href="https://login.tailscale.com/admin/${page}" target="_blank">${text}</a>`;

const TEXT = {
  en: {
    connect: 'Connect your guardian',
    invalid: 'WARDKEEP_TAILNET is not a tailnet’s name. It should look like tail1234.ts.net.',
    steps: [
      'Install Tailscale on your phone and sign in. Use an account that no other guardian shares.',
      `On Tailscale’s ${link('dns', 'DNS page')}, turn on MagicDNS and HTTPS certificates, and copy your tailnet’s name.`,
      `In ${link('acls', 'Access controls')}, add Funnel to the policy.`,
      `In ${link('settings/keys', 'Keys')}, generate a reusable auth key.`,
      'In this app’s settings in Umbrel, enter the name as WARDKEEP_TAILNET and the key as TS_AUTHKEY. Restart the app and reload this page.',
    ],
    open: 'Open your guardian',
    advice: [
      'Turn on Tailscale on this device first. Bookmark the address.',
      'Your setup code is the password that Umbrel shows for this app. Enter it only at an address of your own tailnet. If it has expired, restart the app.',
      `In ${link('machines', 'Machines')}, disable key expiry for wardkeep and wardkeep-admin, or your guardian will go offline in a few months. Then revoke the auth key.`,
    ],
    trouble: 'The address does not open',
    names: 'The two machines must be named exactly wardkeep and wardkeep-admin. Also check these steps:',
  },
  es: {
    connect: 'Conecte su guardián',
    invalid: 'WARDKEEP_TAILNET no es el nombre de una tailnet. Debe parecerse a tail1234.ts.net.',
    steps: [
      'Instale Tailscale en su teléfono e inicie sesión. Use una cuenta que no comparta con otro guardián.',
      `En la ${link('dns', 'página DNS')} de Tailscale, active MagicDNS y los certificados HTTPS, y copie el nombre de su tailnet.`,
      `En ${link('acls', 'Access controls')}, añada Funnel a la política.`,
      `En ${link('settings/keys', 'Keys')}, genere una clave de autenticación reutilizable.`,
      'En los ajustes de esta aplicación en Umbrel, escriba el nombre en WARDKEEP_TAILNET y la clave en TS_AUTHKEY. Reinicie la aplicación y recargue esta página.',
    ],
    open: 'Abra su guardián',
    advice: [
      'Active primero Tailscale en este dispositivo. Guarde la dirección en sus marcadores.',
      'Su código de configuración es la contraseña que Umbrel muestra para esta aplicación. Escríbalo solo en una dirección de su propia tailnet. Si ha caducado, reinicie la aplicación.',
      `En ${link('machines', 'Machines')}, desactive la caducidad de las claves de wardkeep y wardkeep-admin, o su guardián se desconectará en unos meses. Después revoque la clave de autenticación.`,
    ],
    trouble: 'La dirección no se abre',
    names: 'Las dos máquinas deben llamarse exactamente wardkeep y wardkeep-admin. Revise también estos pasos:',
  },
};

const STYLE = `
  :root { color-scheme: light dark; font: 1.1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
  main { max-width: 36rem; margin: 2rem auto; padding: 0 0.75rem }
  h1 { font-size: 1.5rem }
  li, summary { margin: 0.75rem 0 }
  .open { display: block; padding: 1rem; border-radius: 0.5rem; background: #17635f; color: #fff; text-align: center }
  [role=alert] { padding-left: 1rem; border-left: 4px solid #c33 }`;

const items = (lines) => lines.map((line) => `<li>${line}</li>`).join('');

function renderContent(text, setting) {
  const steps = `<ol>${items(text.steps)}</ol>`;
  const addresses = findAddresses(setting);
  if (addresses === null) {
    // The setting is not shown: it may be the auth key, pasted into the wrong field.
    return `<h1>${text.connect}</h1>${setting ? `<p role="alert">${text.invalid}</p>` : ''}${steps}`;
  }
  return `<h1>${text.open}</h1>
    <a class="open" href="${addresses.adminUrl}">${addresses.adminUrl}</a>
    <ul>${items(text.advice)}</ul>
    <details><summary>${text.trouble}</summary><p>${text.names}</p>${steps}</details>`;
}

const [host, port] = process.argv.slice(2);

createServer(({ headers }, response) => {
  const [, language = 'en'] = /(?:^|,) ?(en|es)\b/.exec(headers['accept-language'] ?? '') ?? [];
  response.writeHead(200, {
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': "default-src 'none'; style-src 'unsafe-inline'; form-action 'none'",
    'cache-control': 'no-store',
    'referrer-policy': 'no-referrer',
  });
  response.end(`<!doctype html><html lang="${language}">
    <meta name="viewport" content="width=device-width, initial-scale=1"><title>Wardkeep</title><style>${STYLE}</style>
    <main>${renderContent(TEXT[language], process.env.WARDKEEP_TAILNET)}</main></html>`);
}).listen(Number(port), host);
