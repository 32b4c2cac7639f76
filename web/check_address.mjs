// Usage: node web/check_address.mjs PORT HOST
// Fails with advice if the site could not be served there. web/run.sh asks before it builds, because a build takes minutes.
import {serve} from './serve.mjs';

const [port, host] = process.argv.slice(2);
try {
  const server = await serve('.', Number(port), host, (_request, response) => Boolean(response.writeHead(503).end()));
  await server.close();
} catch (error) {
  const {code, message} = /** @type {NodeJS.ErrnoException} */ (error);
  const advice = ['EACCES', 'EADDRINUSE', 'ERR_SOCKET_BAD_PORT'].includes(code ?? '') ?
    'That port is taken or reserved. Give another one, or 0 for any free port.' :
    'Give --host an address of this machine, or 0.0.0.0 for all of them.';
  console.error(`web/run.sh: cannot listen on port ${port} of ${host} (${message}). ${advice}`);
  process.exitCode = 1;
}
