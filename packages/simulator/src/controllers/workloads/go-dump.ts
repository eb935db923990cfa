/**
 * Formats a value the way Kubernetes prints a Go struct before hashing it: every field with its Go name and
 * type, even if it's empty.
 * Source: k8s.io/utils/dump `ForHash`, which prints `%#v` with github.com/davecgh/go-spew.
 */
import type { GoField, GoType } from '../../api/go-types/go-types.ts';
import { binaryMultiples, decimalExponents } from '../../api/quantities.ts';

/** The fields whose Go name isn't just their JSON name, capitalized. Some entries only apply to one struct. */
const goNames = new Map(
  `apiGroup APIGroup
apiVersion APIVersion
awsElasticBlockStore AWSElasticBlockStore
cephfs CephFS
chapAuthDiscovery DiscoveryCHAPAuth
chapAuthSession SessionCHAPAuth
csi CSI
diskURI DataDiskURI
dnsConfig DNSConfig
dnsPolicy DNSPolicy
fc FC
fsGroup FSGroup
fsGroupChangePolicy FSGroupChangePolicy
fsType FSType
gcePersistentDisk GCEPersistentDisk
gmsaCredentialSpec GMSACredentialSpec
gmsaCredentialSpecName GMSACredentialSpecName
grpc GRPC
httpGet HTTPGet
httpHeaders HTTPHeaders
ip IP
iqn IQN
iscsi ISCSI
iscsiInterface ISCSIInterface
metadata ObjectMeta
nfs NFS
os OS
pdName PDName
rbd RBD
seLinuxChangePolicy SELinuxChangePolicy
seLinuxOptions SELinuxOptions
serviceAccount DeprecatedServiceAccount
sslEnabled SSLEnabled
storageos StorageOS
tcpSocket TCPSocket
tty TTY
uid UID
wwids WWIDs
v1.GlusterfsVolumeSource.endpoints EndpointsName
v1.RBDVolumeSource.image RBDImage
v1.RBDVolumeSource.monitors CephMonitors
v1.RBDVolumeSource.pool RBDPool
v1.RBDVolumeSource.user RadosUser`
    .split('\n')
    .map((line) => line.split(' ') as [string, string]),
);

const goFieldName = (struct: string, field: string): string =>
  goNames.get(`${struct}.${field}`) ??
  goNames.get(field) ??
  `${field.charAt(0).toUpperCase()}${field.slice(1)}`;

export const goDump = (type: GoType, value: unknown): string => `(${type.name})${dumpValue(type, value)}`;

function dumpValue(type: GoType, value: unknown): string {
  switch (type.kind) {
    case 'struct':
      return dumpFields(type.name, [...type.fields.values()], (value ?? {}) as object, 0);
    case 'list': {
      const items = (value ?? []) as readonly unknown[];
      return items.length > 0 ? `[${items.map((item) => dumpValue(type.item, item)).join(' ')}]` : '<nil>';
    }
    case 'map': {
      const entries = Object.entries((value ?? {}) as object).sort(([a], [b]) => (a < b ? -1 : 1));
      const pairs = entries.map(([key, item]) => `${key}:${dumpValue(type.value, item)}`);
      return pairs.length > 0 ? `map[${pairs.join(' ')}]` : '<nil>';
    }
    case 'Quantity':
      return dumpQuantity(String(value ?? ''));
    case 'IntOrString': {
      const [kind, number, text] = typeof value === 'string' ? [1, 0, value] : [0, value ?? 0, ''];
      return `{Type:(intstr.Type)${kind} IntVal:(int32)${number} StrVal:(string)${text}}`;
    }
    case 'Time':
      return '{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}';
    case 'string':
      return String(value ?? '');
    default:
      return String(value ?? (type.kind === 'bool' ? false : 0));
  }
}

/**
 * Formats a struct's fields, grouping those of an embedded struct under that struct's name. `depth` is the
 * current level of embedding.
 */
function dumpFields(struct: string, fields: readonly GoField[], value: object, depth: number): string {
  const parts: string[] = [];
  for (let index = 0; index < fields.length;) {
    const field = fields[index] as GoField;
    const inner = field.embedded[depth];
    if (inner !== undefined) {
      const embeddedFields = fields.filter(({ embedded }) => embedded[depth] === inner);
      parts.push(`${inner}:(v1.${inner})${dumpFields(`v1.${inner}`, embeddedFields, value, depth + 1)}`);
      index += embeddedFields.length;
      continue;
    }
    const content = (value as Readonly<Record<string, unknown>>)[field.name] ?? undefined;
    const isNil = field.pointer && content === undefined;
    const text = isNil ? '<nil>' : dumpValue(field.type, content);
    parts.push(`${goFieldName(struct, field.name)}:(${field.pointer ? '*' : ''}${field.type.name})${text}`);
    index++;
  }
  return `{${parts.join(' ')}}`;
}

/**
 * Formats the internals of a Go `Quantity`. `text` must be in the canonical form that the API server stores.
 * Source: apimachinery/pkg/api/resource/quantity.go `ParseQuantity`.
 */
function dumpQuantity(text: string): string {
  const [, digits = '0', suffix = ''] = /^([\d-]*)(.*)$/.exec(text) ?? [];
  const binary = binaryMultiples[suffix];
  const number = Number(digits);
  const exponent = decimalExponents[suffix] ?? (Number(suffix.slice(1)) || 0);
  const format = binary ? 'BinarySI' : /^[eE]\d/.test(suffix) ? 'DecimalExponent' : 'DecimalSI';
  const isLarge = binary !== undefined && digits.length + String(binary).length > DIGITS_MAX;
  // Go only caches the original text, in the field `s`, if it's certain that the text is canonical.
  const isCanonical = binary ? !isLarge && number % 8 !== 0 : exponent % 3 === 0 && !digits.endsWith('000');
  const [value, scale] = isLarge ? [0, 0] : binary ? [number * binary, 0] : [number, exponent];
  const decimal = isLarge ? dumpBigDecimal(BigInt(digits) * BigInt(binary)) : '<nil>';
  return `{i:(resource.int64Amount){value:(int64)${value} scale:(resource.Scale)${scale}} d:(resource.infDecAmount){Dec:(*inf.Dec)${decimal}} s:(string)${isCanonical ? text : ''} Format:(resource.Format)${format}}`;
}

/**
 * Above this many digits, Go stores a binary quantity as a big decimal (`inf.Dec`, in billionths) instead of
 * an int64.
 */
const DIGITS_MAX = 15;

function dumpBigDecimal(amount: bigint): string {
  const words: bigint[] = [];
  for (let rest = amount * 1_000_000_000n; rest > 0n; rest >>= 64n) words.push(BigInt.asUintN(64, rest));
  return `{unscaled:(big.Int){neg:(bool)false abs:(big.nat)[${words.join(' ')}]} scale:(inf.Scale)9}`;
}
