import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll } from 'vitest';

export const AUTHORITY = ['basicConstraints=critical,CA:TRUE'];
export const LOOPBACK = ['subjectAltName=IP:127.0.0.1'];

/** Certificates and stores as operators make them, in a directory that is deleted after the tests of a file. */
export class OpenSsl {
  readonly #directory = mkdtempSync(path.join(tmpdir(), 'moldau-tls-'));

  constructor() {
    afterAll(() => rmSync(this.#directory, { recursive: true }));
    this.write('empty.cnf', '[req]\ndistinguished_name=names\n[names]\n');
  }

  /** Writes NAME.key, NAME.crt, and both as NAME.pem. The certificate is valid for 30 days. */
  make(name: string, options: { by?: string; subject?: string; extensions?: string[]; isRsa?: boolean } = {}): void {
    const { by, subject = `/CN=${name}`, extensions = [], isRsa } = options;
    const key = isRsa ? 'rsa:2048' : 'ec -pkeyopt ec_paramgen_curve:P-256';
    const issuer = by === undefined ? '' : ` -CA ${by}.crt -CAkey ${by}.key`;
    const command = `req -config empty.cnf -x509 -utf8 -nodes -newkey ${key} -keyout ${name}.key -out ${name}.crt${issuer}`;
    this.run(command, '-subj', subject, ...extensions.flatMap((each) => ['-addext', each]));
    this.write(`${name}.pem`, this.text(`${name}.key`, `${name}.crt`));
  }

  run(command: string, ...more: string[]): Buffer {
    return execFileSync('openssl', [...command.split(' '), ...more], { cwd: this.#directory, stdio: 'pipe' });
  }

  path(file: string): string {
    return path.join(this.#directory, file);
  }

  text(...files: string[]): string {
    return files.map((file) => readFileSync(this.path(file), 'utf8')).join('');
  }

  write(file: string, content: string | Uint8Array): string {
    writeFileSync(this.path(file), content);
    return this.path(file);
  }
}
