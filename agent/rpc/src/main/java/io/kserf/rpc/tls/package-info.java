/**
 * TLS for RPC clients and servers, based on PEM files as cert-manager, OpenSSL and Kubernetes write
 * them. A program that does not use TLS loads none of these classes.
 */
@NullMarked
package io.kserf.rpc.tls;

import org.jspecify.annotations.NullMarked;
