/** Makes a server's certificate whose authority is not self-signed, as under a company's root. */
import { sign, X509Certificate } from 'node:crypto'
import { type Certificate, selfSigned } from './certificate.ts'

export interface IssuedCertificate extends Certificate {
  /** The intermediate authority, in PEM. Its root is not included. */
  readonly authority: string
}

/** A DER sequence of 256 to 65,535 bytes begins with its tag, 0x82 and its length. */
const headerBytes = 4

const ecdsaWithSha256 = Buffer.from('300a06082a8648ce3d040302', 'hex')

/** The certificate is valid for these IPv4 addresses. */
export function fromIntermediate(ips: readonly string[]): IssuedCertificate {
  const intermediate = issuedBy(selfSigned(ips), selfSigned(ips))
  return { ...issuedBy(intermediate, selfSigned(ips)), authority: intermediate.cert }
}

/** Replaces the issuer and the signature. All names from `selfSigned` have the same length. */
function issuedBy(issuer: Certificate, { cert, key }: Certificate): Certificate {
  const rest = new X509Certificate(cert).raw.subarray(headerBytes)
  // A signed part of less than 256 bytes has a length of one byte.
  const length = rest[1] === 0x81 ? 3 + rest.readUInt8(2) : headerBytes + rest.readUInt16BE(2)
  const signed = Buffer.from(rest.subarray(0, length))
  signed.write(commonName(issuer.cert), signed.indexOf(commonName(cert)))
  const signature = sign('sha256', signed, issuer.key)
  const bits = Buffer.of(0x03, signature.length + 1, 0)
  const body = Buffer.concat([signed, ecdsaWithSha256, bits, signature])
  const header = Buffer.of(0x30, 0x82, body.length >> 8, body.length)
  return { cert: new X509Certificate(Buffer.concat([header, body])).toString(), key }
}

function commonName(cert: string): string {
  return new X509Certificate(cert).subject.replace('CN=', '')
}
