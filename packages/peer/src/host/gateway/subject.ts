/**
 * A certificate's subject as Java's `X500Principal.getName()` writes it (RFC 2253), because that is
 * the id in ZooKeeper's `x509` ACLs. Node's own text has other names for attributes, and lacks the
 * encoded values that Java prints for most of them.
 */

interface Element {
  readonly tag: number
  readonly content: Buffer
  /** With the tag and the length. */
  readonly encoded: Buffer
}

const keywords: Record<string, string> = {
  '2.5.4.3': 'CN',
  '2.5.4.6': 'C',
  '2.5.4.7': 'L',
  '2.5.4.8': 'ST',
  '2.5.4.9': 'STREET',
  '2.5.4.10': 'O',
  '2.5.4.11': 'OU',
  '0.9.2342.19200300.100.1.1': 'UID',
  '0.9.2342.19200300.100.1.25': 'DC',
}

const versionTag = 0xa0
/** UTF8String, PrintableString, TeletexString, IA5String, GeneralString and BMPString. */
const encodings: Record<number, 'utf8' | 'latin1' | 'utf-16be'> = {
  12: 'utf8',
  19: 'latin1',
  20: 'latin1',
  22: 'latin1',
  27: 'latin1',
  30: 'utf-16be',
}

/** Takes a certificate in DER. @throws if it is malformed. */
export function subjectOf(certificate: Buffer): string {
  const [whole] = elementsIn(certificate)
  const fields = childrenOf(childrenOf(whole)[0]).filter(({ tag }) => tag !== versionTag)
  // RFC 5280 §4.1: the serial number, the algorithm, the issuer, the validity, the subject.
  const names = childrenOf(fields[4]).map((name) => childrenOf(name).map(attributeOf).join('+'))
  return names.reverse().join(',')
}

function attributeOf(attribute: Element): string {
  const [type, value] = childrenOf(attribute) as [Element, Element]
  const oid = oidOf(type.content)
  const [keyword, encoding] = [keywords[oid], encodings[value.tag]]
  if (keyword === undefined || encoding === undefined) {
    return `${keyword ?? oid}=#${value.encoded.toString('hex')}`
  }
  const text =
    encoding === 'utf-16be'
      ? Buffer.from(value.content).swap16().toString('utf16le')
      : value.content.toString(encoding)
  const escaped = text
    .replace(/[,=+<>#;"\\]/g, '\\$&')
    .replaceAll('\0', '\\00')
    .replace(/^[ \r]+|[ \r]+$/g, (blanks) => blanks.replace(/./gs, '\\$&'))
  return `${keyword}=${escaped}`
}

function oidOf(bytes: Buffer): string {
  const arcs: bigint[] = []
  let arc = 0n
  for (const byte of bytes) {
    arc = arc * 128n + BigInt(byte & 0x7f)
    if (byte >= 0x80) continue
    arcs.push(arc)
    arc = 0n
  }
  const [first = 0n, ...rest] = arcs
  const top = first < 80n ? first / 40n : 2n
  return [top, first - 40n * top, ...rest].join('.')
}

function childrenOf(element: Element | undefined): Element[] {
  return elementsIn((element as Element).content)
}

function elementsIn(bytes: Buffer): Element[] {
  const elements: Element[] = []
  for (let at = 0; at < bytes.length;) {
    const first = bytes.readUInt8(at + 1)
    const lengthBytes = first < 0x80 ? 0 : first - 0x80
    const start = at + 2 + lengthBytes
    const end = start + (first < 0x80 ? first : bytes.readUIntBE(at + 2, lengthBytes))
    const [content, encoded] = [bytes.subarray(start, end), bytes.subarray(at, end)]
    elements.push({ tag: bytes.readUInt8(at), content, encoded })
    at = end
  }
  return elements
}
