import { setupI18n } from '@start9labs/start-sdk';

const SPANISH = {
  'Public node': 'Nodo público',
  'For owners, heirs and other guardians. It needs a public domain.':
    'Para titulares, herederos y otros guardianes. Necesita un dominio público.',
  'Admin app': 'Administración',
  'For you. It needs a host name of its own.': 'Para usted. Necesita un nombre de host propio.',
  'Set addresses': 'Indicar las direcciones',
  'Enter the addresses that you gave the two interfaces.': 'Escriba las direcciones que asignó a las dos interfaces.',
  'Enter each address as https://name.example, without a path.':
    'Escriba cada dirección como https://nombre.example, sin ruta.',
  'The two addresses need different host names.': 'Las dos direcciones necesitan nombres de host distintos.',
  'The guardian is already set up, so these addresses are fixed.':
    'El guardián ya está configurado, así que estas direcciones son fijas.',
  'Get a setup code': 'Obtener un código de configuración',
  'Registers your first passkey, or replaces a lost one.':
    'Registra su primera llave de acceso o sustituye una perdida.',
  'The node is running': 'El nodo está en marcha',
  'The node does not respond': 'El nodo no responde',
};

const numbers = Object.fromEntries(Object.keys(SPANISH).map((text, index) => [text, index]));

export const i18n: (text: keyof typeof SPANISH) => string = setupI18n(
  numbers,
  { es_ES: Object.values(SPANISH) },
  'en_US',
);
