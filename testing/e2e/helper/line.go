package main

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"syscall"
	"time"
	"unsafe"
)

// The link's router drops packets that do not fit into its queue.
const queueLength = 10_000

type packet struct {
	bytes []byte
	due   time.Time
}

// makeDevice makes a network device, and runs a command that reads and writes the device's packets as a file. The device stays in
// this network, wherever the command goes.
func makeDevice(file int, name string, command []string) error {
	device, err := openDevice(name)
	if err != nil {
		return err
	}
	return runWith(device, file, command)
}

func openDevice(name string) (int, error) {
	device, err := syscall.Open("/dev/net/tun", syscall.O_RDWR|syscall.O_CLOEXEC, 0)
	if err != nil {
		return 0, fmt.Errorf("/dev/net/tun: %w", err)
	}
	request := struct {
		name  [syscall.IFNAMSIZ]byte
		flags uint16
		_     [22]byte
	}{flags: syscall.IFF_TUN | syscall.IFF_NO_PI}
	copy(request.name[:], name)
	if _, _, failure := syscall.Syscall(syscall.SYS_IOCTL, uintptr(device), syscall.TUNSETIFF, uintptr(unsafe.Pointer(&request))); failure != 0 {
		return 0, fmt.Errorf("network device %s: %w", name, failure)
	}
	return device, nil
}

// line connects the device from makeDevice to a new device in this network. Each packet is delayed, and a share of them is lost.
func line(file int, name, delayText, lossText string) error {
	delay, err := time.ParseDuration(delayText)
	if err != nil {
		return err
	}
	loss, err := strconv.ParseFloat(lossText, 64)
	if err != nil {
		return err
	}
	near, err := openDevice(name)
	if err != nil {
		return err
	}
	here, there := os.NewFile(uintptr(near), name), os.NewFile(uintptr(file), "far end")
	go carry(there, here, delay, loss)
	return carry(here, there, delay, loss)
}

func carry(from, to *os.File, delay time.Duration, loss float64) error {
	queue := make(chan packet, queueLength)
	go func() {
		for next := range queue {
			time.Sleep(time.Until(next.due))
			to.Write(next.bytes) // fails while that end is down: the packet is lost
		}
	}()
	for {
		bytes := make([]byte, 1500)
		length, err := from.Read(bytes)
		if err != nil {
			return err
		}
		if rand.Float64() < loss {
			continue
		}
		select {
		case queue <- packet{bytes[:length], time.Now().Add(delay)}:
		default:
		}
	}
}
